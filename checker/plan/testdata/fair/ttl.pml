#include "rules.pml"
bool taken;

RULE(Ask, phase[c] == idle, phase[c] = asking)
RULE(Grant, phase[c] == asking && !taken, taken = true; phase[c] = granted)
RULE(Deny, phase[c] == asking && taken, phase[c] = idle)
RULE(Learn, phase[c] == granted, phase[c] = holding)
RULE(Release, work[c] == written, phase[c] = leaving; work[c] = ready)
RULE(Free, phase[c] == leaving, taken = false; phase[c] = idle)
