//go:build ci

package browser

import "testing"

func TestSecondFindingHasItsSteps(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=proper-lockfile&faults=pause&stop=pause&timing=any&tab=race", usual)
	b.says(".finding h3", "Finding 2")
	b.says(".finding ol", "[VIOLATION]")
	b.eval(`document.querySelector(".finding").scrollIntoView({block: "center"})`)
	b.shoot("second-finding")
}
