// Scrolls the sidebar to the current page.
const sidebar = document.querySelector('nav');
sidebar.scrollTop = (sidebar.querySelector('[aria-current]')?.offsetTop ?? 0) - sidebar.clientHeight / 3;
