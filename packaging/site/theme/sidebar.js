// Scrolls the sidebar to the current page.
const sidebar = document.getElementsByTagName('nav')[0];
const current = sidebar.querySelector('[aria-current]');
if (current instanceof HTMLElement) {
  sidebar.scrollTop = current.offsetTop - sidebar.clientHeight / 3;
}
