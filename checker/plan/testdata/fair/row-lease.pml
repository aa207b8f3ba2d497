#include "rules.pml"
bool taken;

RULE(Acquire, phase[c] == idle && !taken, taken = true; phase[c] = granted)
RULE(Learn, phase[c] == granted, phase[c] = holding)
RULE(Finish, phase[c] == holding && work[c] != writing, phase[c] = leaving)
RULE(Release, phase[c] == leaving, taken = false; phase[c] = idle; work[c] = ready)
