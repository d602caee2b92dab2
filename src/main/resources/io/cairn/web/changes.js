// Sends the forms that request, approve and stop a change. Its progress arrives with the polls of page.js.
'use strict';

// A region that is replaced must not reset a choice: the next click would plan another change.
const entered = new Map();

async function post(url, form) {
  try {
    const answer = await fetch(url, {
      method: 'POST',
      headers: { Authorization: authorization() },
      body: new URLSearchParams(form),
      // with the page's own policy, no-referrer, some browsers send "Origin: null"
      referrerPolicy: 'same-origin',
    });
    return answer.ok ? '' : (await answer.text()).trim();
  } catch {
    return 'There is no answer from cairn serve. The request may or may not have arrived.';
  }
}

document.addEventListener('submit', async (event) => {
  event.preventDefault();
  const { target: form, submitter } = event;
  const sent = post(submitter.getAttribute('formaction') ?? form.getAttribute('action'), new FormData(form, submitter));
  // The focus never moves to a button, so that a repeated key cannot approve a plan.
  element('changing').focus();
  setText(element('refusal'), await sent);
  refresh();
});

document.addEventListener('input', ({ target }) => entered.set(target.id, target.value));

document.addEventListener('htmx:afterRequest', () => {
  const change = element('current-change')?.dataset;
  setText(element('change-status'), change?.status ?? '');
  element('requests')?.toggleAttribute('disabled', change?.active === 'true');
  entered.forEach((value, id) => {
    const field = element(id);
    const isOffered = field && (!field.options || [...field.options].some((option) => option.value === value));
    if (isOffered && field.value !== value) field.value = value;
  });
});
