// Keeps a scroller at its end while "follow" is on. Scrolling up turns it off, and scrolling to the end turns it on again.
// Otherwise it requests the lines around the view, and holds the visible ones in place while others come, go or wrap.
const states = new WeakMap();
const nearEnd = 30;
const reserve = 800;

export function start(scroller, view, lineHeight) {
  const body = scroller?.querySelector("[role=rowgroup]");
  if (!body) {
    return;
  }

  const state = { follow: false, top: 0, rows: body.children, stop: new AbortController() };
  const { rows } = state;
  const set = follow => {
    if (follow !== state.follow && !(follow && "partial" in scroller.dataset)) {
      state.follow = follow;
      view.invokeMethodAsync("OnFollowAsync", follow).catch(() => { });
    }
  };

  state.look = () => {
    const top = state.top = scroller.scrollTop;
    const bottom = top + scroller.clientHeight;
    state.anchor = [...rows].find(row => row.offsetTop + row.offsetHeight > top && row.offsetTop < bottom);
    state.anchorTop = state.anchor?.offsetTop;
    if (state.follow || state.waits || rows.length === 0) {
      return;
    }

    const [first, last] = [rows[0], rows[rows.length - 1]];
    const needsOlder = parseFloat(body.style.paddingTop) > 0 && top < first.offsetTop + reserve;
    const needsNewer = parseFloat(body.style.paddingBottom) > 0 && bottom > last.offsetTop - reserve;
    const index = Number(scroller.dataset.first) + Math.floor(
      state.anchor ? [...rows].indexOf(state.anchor)
        : top < first.offsetTop ? (top - first.offsetTop) / lineHeight
          : rows.length + (top - last.offsetTop - last.offsetHeight) / lineHeight);
    const request = `${scroller.dataset.first} ${index}`;
    if ((needsOlder || needsNewer) && request !== state.request) {
      Object.assign(state, { request, waits: true });
      view.invokeMethodAsync("OnScroll", index).catch(() => { }).then(() => {
        state.waits = false;
        state.settle();
      });
    }
  };

  state.settle = () => {
    if (state.follow) {
      scroller.scrollTop = scroller.scrollHeight;
    } else if (state.anchor?.isConnected && state.anchor.offsetTop !== state.anchorTop) {
      scroller.scrollTop = state.top + state.anchor.offsetTop - state.anchorTop;
    }

    state.look();
  };
  const [sizes, changes] = state.observers = [new ResizeObserver(state.settle), new MutationObserver(state.settle)];
  sizes.observe(scroller);
  sizes.observe(body);
  changes.observe(body, { childList: true, attributes: true });
  changes.observe(scroller, { attributeFilter: ["class"] });

  const { signal } = state.stop;
  scroller.addEventListener("scroll", () => {
    const atEnd = scroller.scrollHeight - scroller.scrollTop - scroller.clientHeight < nearEnd;
    const moved = scroller.scrollTop - state.top;
    if (moved < -2 && !atEnd) {
      set(false);
    } else if (moved > 0 && atEnd) {
      set(true);
    }

    state.look();
  }, { passive: true, signal });

  // Scrolling up takes effect at once. Otherwise a new line during a smooth scroll would pull the view down again.
  scroller.addEventListener("wheel", event => { if (event.deltaY < 0) set(false); }, { passive: true, signal });
  scroller.addEventListener("keydown", event => {
    if (["ArrowUp", "PageUp", "Home", "Enter"].includes(event.key)) {
      set(false);
    }

    // The links of hundreds of lines are no stops for Tab.
    const row = event.target.closest(".log-line");
    const next = (row ? { ArrowUp: row.previousElementSibling, ArrowDown: row.nextElementSibling } : { Enter: state.anchor })[event.key];
    if (next) {
      event.preventDefault();
      next.querySelector("a").focus();
    } else if (event.key === "Home" || event.key === "End") {
      // The browser's own animation would end when lines arrive on its way.
      event.preventDefault();
      scroller.focus();
      scroller.scrollTop = event.key === "Home" ? 0 : scroller.scrollHeight;
      set(event.key === "End");
      state.look();
    }
  }, { signal });

  // Browsers allow the full screen only during the click itself.
  const panel = scroller.parentElement;
  const button = panel.querySelector(".full-screen");
  button.hidden = !document.fullscreenEnabled;
  button.addEventListener("click", () => document.fullscreenElement ? document.exitFullscreen() : panel.requestFullscreen(), { signal });
  states.set(scroller, state);
}

export function follow(scroller, on) {
  const state = states.get(scroller);
  if (state) {
    state.follow = on;
    if (on) {
      state.settle();
    }
  }
}

// A line that is in view already, such as one that was clicked, stays where it is.
export function reveal(scroller, index) {
  const state = states.get(scroller);
  const row = state?.rows[index - Number(scroller.dataset.first)];
  if (row) {
    const offset = row.offsetTop - scroller.scrollTop;
    if (offset < nearEnd || offset + row.offsetHeight > scroller.clientHeight) {
      scroller.scrollTop = row.offsetTop - scroller.clientHeight / 2;
    }

    state.look();
  }
}

export function show(scroller) {
  scroller?.parentElement.scrollIntoView({ block: "nearest" });
}

export function stop(scroller) {
  const state = states.get(scroller);
  if (state) {
    state.observers.forEach(observer => observer.disconnect());
    state.stop.abort();
    states.delete(scroller);
  }
}
