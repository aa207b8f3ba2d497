/* Spin's weak fairness is per process, so each rule instance is a process.
   The protocols have N clients and no faults. Tokens are left out: storage does not check them. */
#define c (_pid % N)
#define RULE(name, guard, effect) active [N] proctype name() { do :: d_step { guard -> effect } od }

mtype = { idle, asking, granted, holding, leaving, listing, checking, waiting, notified, ready, writing, written };
mtype phase[N] = idle;
mtype work[N] = ready;

RULE(Write, phase[c] == holding && work[c] == ready, work[c] = writing)
RULE(Apply, work[c] == writing, work[c] = written)

ltl starvation_freedom { [] <> (phase[0] == holding) }
