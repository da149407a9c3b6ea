// Blazor sends a field's whole text with every event that the page handles, and a message that is too long ends the connection.
(function () {
  const root = document.documentElement;
  const { tooLong } = document.currentScript.dataset;

  // MudBlazor's dialogs handle all keys, but need only Tab. The others would each send the text.
  for (const type of ["keydown", "keyup"]) {
    root.addEventListener(type, event => {
      if (event.target instanceof HTMLTextAreaElement && event.key !== "Tab") {
        event.stopPropagation();
      }
    });
  }

  // Typed, pasted and dropped text. What is in the field stays, and the browser shows the reason at the field.
  root.addEventListener("beforeinput", event => {
    const field = event.target;
    const longest = Number(field.dataset?.longest);
    const text = event.data ?? event.dataTransfer?.getData("text/plain");
    if (!longest || !text) {
      return;
    }

    const length = field.value.length - (field.selectionEnd - field.selectionStart) + text.length;
    field.setCustomValidity(length > longest ? tooLong.replace("{0}", longest).replace("{1}", length) : "");
    if (length > longest) {
      event.preventDefault();
      field.reportValidity();
    }
  });
})();

(function () {
  // True once the panel has everything that the page has sent so far. Over a broken connection, there is no answer.
  async function arrived() {
    await new Promise(afterBlazorsListener => setTimeout(afterBlazorsListener));
    try {
      await DotNet.invokeMethodAsync("ClusterPanel.Web", "Acknowledge");
      return true;
    } catch {
      // Account pages have no connection.
      return false;
    }
  }

  // What a field sends over a broken connection is lost, and the browser notices the break only later. Only those changes are sent again,
  // and in their order, because a choice may reset others. If just the receipt was lost, a change arrives twice: handlers must not toggle.
  const unconfirmed = new Map();
  document.addEventListener("change", async event => {
    const field = event.target;
    unconfirmed.delete(field);
    unconfirmed.set(field, event);
    if (await arrived() && unconfirmed.get(field) === event) {
      unconfirmed.delete(field);
    }
  }, true);

  document.addEventListener("components-reconnect-state-changed", event => {
    if (event.detail.state !== "hide") {
      return;
    }

    const fields = [...unconfirmed.keys()].filter(field => field.type !== "radio" || field.checked);
    unconfirmed.clear();
    for (const field of fields) {
      field.dispatchEvent(new Event("input", { bubbles: true }));
      field.dispatchEvent(new Event("change", { bubbles: true }));
    }
  }, true);

  // Enter presses a dialog's filled button, or that of the field's subform. In a text area, that takes Ctrl or Cmd too.
  document.addEventListener("keydown", async event => {
    // An input method takes Enter to accept its text. Safari has ended the composition by then, and shows it only by this code.
    if (event.key !== "Enter" || event.repeat || event.isComposing || event.keyCode === 229) {
      return;
    }

    const field = event.target;
    const dialog = field.closest(".mud-dialog");
    const needsEnter = field.matches("textarea") ? !event.ctrlKey && !event.metaKey : field.closest("a, button, summary, [type=file]");
    if (!dialog || needsEnter) {
      return;
    }

    // A field sends its text when it loses the focus, and the panel's answer may enable the button.
    const mainButton = () =>
      field.closest("[data-subform]")?.querySelector("button") ?? dialog.querySelector(".mud-dialog-actions .mud-button-filled");
    const label = mainButton()?.textContent;
    event.preventDefault();
    field.blur();
    field.focus();
    // After an earlier Enter, the dialog may have gone on to a secret that it shows only once.
    if (await arrived() && mainButton()?.textContent === label) {
      mainButton()?.click();
    }
  }, true);
})();
