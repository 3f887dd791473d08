// Tells a browser that cannot parse the loader. It is a script of its own, in the syntax of 2009.

addEventListener('DOMContentLoaded', function () {
  if ('quorumscope' in window) return;
  document.documentElement.setAttribute('data-theme', 'light');
  document.body.insertAdjacentHTML('beforeend', '<p class="fatal" role="alert">The program could not be loaded. The browser may be older than 2023.</p>');
});
