#include "rules.pml"
byte length, place[N]; /* of each client's znode, from 1 */
byte i;

inline delete_first() {
  for (i : 0 .. N - 1) {
    place[i] = (place[i] > 0 -> place[i] - 1 : 0);
    phase[i] = (place[i] == 1 && phase[i] == waiting -> notified : phase[i])
  }
  i = 0;
  length--
}

RULE(Ask, phase[c] == idle, phase[c] = asking)
RULE(Create, phase[c] == asking, length++; place[c] = length; phase[c] = listing)
RULE(ListLowest, phase[c] == listing && place[c] == 1, phase[c] = granted)
RULE(ListOther, phase[c] == listing && place[c] > 1, phase[c] = checking)
RULE(Begin, phase[c] == granted, phase[c] = holding)
RULE(Watch, phase[c] == checking && place[c] > 1, phase[c] = waiting)
RULE(WatchLate, phase[c] == checking && place[c] == 1, phase[c] = notified)
RULE(ListAgain, phase[c] == notified, phase[c] = listing)
RULE(Release, work[c] == written, phase[c] = leaving; work[c] = ready)
RULE(Delete, phase[c] == leaving, delete_first(); phase[c] = idle)
