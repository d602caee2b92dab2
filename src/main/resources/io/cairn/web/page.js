// htmx polls the server, and swaps the regions that have changed. This script adds the token and the
// viewer's selection to each request, and marks the page as outdated when the answers stop.
'use strict';

const element = (id) => document.getElementById(id);
const authorization = () => `Bearer ${sessionStorage.getItem('token') ?? ''}`;
const selection = { layer: '', fail: '' };
const expanded = new Set();

// The last survey: its time and lifetime by the server's clock, and that clock's lead over ours.
let survey = null;
let failure = '';
let opener = '';

// sessionStorage belongs to this origin alone; a cookie would also go to every other port of the host.
function readFragment() {
  const fragment = new URLSearchParams(location.hash.slice(1));
  if (fragment.has('token')) {
    sessionStorage.setItem('token', fragment.get('token').replace(/[^\w-]/g, ''));
    history.replaceState(null, '', location.pathname);
  }
  selection.layer = fragment.get('layer') ?? '';
  selection.fail = fragment.get('fail') ?? selection.fail;
  if (!selection.layer) {
    element('drawer').close();
  } else if (!element('drawer').open) {
    opener = document.activeElement.id;
    element('explain').replaceChildren();
    element('drawer').showModal();
  }
}

function ago(time) {
  const seconds = Math.max(0, Math.floor((Date.now() + survey.lead - time) / 1000));
  if (seconds < 120) return `${seconds} s ago`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)} min ago` : `${Math.floor(seconds / 3600)} h ago`;
}

// Unchanged text is left alone: a screen reader would announce it again.
function setText(target, text) {
  if (target.textContent !== text) target.textContent = text;
}

function showAge() {
  const isStale = !survey || failure !== '' || Math.abs(Date.now() + survey.lead - survey.time) > survey.lifetime;
  document.body.classList.toggle('stale', isStale);
  document.body.classList.toggle('empty', !survey);
  if (!survey) {
    if (failure) setText(element('reason'), failure);
    return;
  }
  setText(element('reason'), `${failure || 'The last survey is too old.'} Below is the last known state.`);
  setText(element('age'), `surveyed ${ago(survey.time)}`);
  document.querySelectorAll('[data-time]').forEach((time) => setText(time, ago(Number(time.dataset.time))));
  const { cluster, health } = element('verdict').dataset;
  document.title = `${cluster}: ${isStale ? 'state unknown' : health} · Cairn`;
}

function refresh() {
  showAge();
  htmx.trigger('#poll', 'refresh');
}

document.addEventListener('htmx:configRequest', ({ detail }) => {
  detail.headers.Authorization = authorization();
  Object.assign(detail.parameters, selection);
});

document.addEventListener('htmx:afterRequest', ({ detail: { xhr } }) => {
  if (xhr.status === 200 && xhr.getResponseHeader('Cairn-Now')) {
    const header = (name) => Number(xhr.getResponseHeader(`Cairn-${name}`));
    survey = { time: header('Surveyed'), lifetime: header('Lifetime'), lead: header('Now') - Date.now() };
    failure = '';
    // a diagram shrinks to fit only while its text stays legible, and then scrolls
    document.querySelectorAll('.diagram svg').forEach((svg) => { svg.style.minWidth = `${0.75 * svg.getAttribute('width')}px`; });
    expanded.forEach((id) => element(id)?.setAttribute('open', ''));
  } else {
    failure = xhr.responseText.trim().slice(0, 1000) || 'There is no connection to cairn serve.';
  }
  showAge();
});

// toggle events do not bubble
document.addEventListener('toggle', ({ target }) => {
  if (target.tagName === 'DETAILS') expanded[target.open ? 'add' : 'delete'](target.id);
}, true);

element('read-logs').addEventListener('click', async () => {
  setText(element('logs'), 'Reading the journals of the nodes.');
  try {
    const answer = await fetch('logs', { headers: { Authorization: authorization() } });
    setText(element('logs'), await answer.text() || 'No entries.');
  } catch {
    setText(element('logs'), 'There is no connection to cairn serve.');
  }
});

element('close').addEventListener('click', () => element('drawer').close());
element('drawer').addEventListener('click', ({ target }) => {
  if (target === element('drawer')) target.close();
});
element('drawer').addEventListener('close', () => {
  // the event is queued, and another layer may have been opened meanwhile
  if (element('drawer').open) return;
  if (selection.layer) history.replaceState(null, '', location.pathname);
  selection.layer = '';
  element(opener)?.focus({ preventScroll: true });
});

// Following a link to a fragment that names no element would move the focus to the document.
document.addEventListener('click', (event) => {
  const link = event.target.closest('a[href^="#layer="], a[href^="#fail="]');
  if (link) {
    event.preventDefault();
    history.pushState(null, '', link.getAttribute('href'));
    readFragment();
    refresh();
  }
});

window.addEventListener('hashchange', () => {
  readFragment();
  refresh();
});
// browsers slow down the timers of a hidden tab
document.addEventListener('visibilitychange', refresh);
setInterval(showAge, 500);
readFragment();
