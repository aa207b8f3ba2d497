// Gives an open cell an entry in the browser's history, so that Back closes it. The cells open without this script too.
"use strict";
(function () {
  const isOpen = (trace) => trace.open || trace.matches(":popover-open");

  function follow() {
    for (const trace of document.querySelectorAll(".trace")) {
      const isWanted = trace.id === history.state;
      if (isWanted === isOpen(trace)) continue;
      if (isWanted) trace.showModal();
      else if (trace.open) trace.close();
      else trace.hidePopover();
    }
  }

  function record({ target: trace }) {
    if (!trace.matches(".trace")) return;
    const isRecorded = trace.id === history.state;
    if (isOpen(trace) && !isRecorded) history.pushState(trace.id, "");
    if (!isOpen(trace) && isRecorded) history.back();
  }

  document.addEventListener("toggle", record, true); // it does not bubble
  window.addEventListener("popstate", follow);
  follow();
})();
