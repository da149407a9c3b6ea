// Tells the panel the reader's time zone and choice of language. These are cookies, so that they also apply before sign-in.
(function () {
  const keep = (name, value) => document.cookie = `${name}=${encodeURIComponent(value)}; path=/; max-age=31536000; samesite=lax`;
  keep("zone", `${Intl.DateTimeFormat().resolvedOptions().timeZone}|${-new Date().getTimezoneOffset()}`);

  document.addEventListener("click", event => {
    const choice = event.target.closest?.(".language-switch");
    if (choice) {
      keep("language", choice.lang);
      // A reload after a refused form would send that form again. Going to the same address with a fragment would only scroll.
      location.hash ? location.reload() : location.replace(location.href);
    }
  });
})();
