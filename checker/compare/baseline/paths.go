package baseline

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"lockcheck/checker/report"
)

// cellsFor returns the stored cells, by the ids that they have in today's table. A model's path
// depends on the current folder, so the stored locks/mine.murphi may be today's mine.murphi.
func (b *Baseline) cellsFor(today []Check) map[report.CellID]Check {
	gone := protocolsOnlyIn(b.Checks, today)
	added := protocolsOnlyIn(today, b.Checks)
	moved := matchPaths(gone, added)

	cells := map[report.CellID]Check{}
	for _, cell := range b.Checks {
		id := cell.id()
		id.Protocol = cmp.Or(moved[id.Protocol], id.Protocol)
		cells[id] = cell
	}
	return cells
}

// protocolsOnlyIn returns, sorted, the protocols that occur in cells but not in others.
func protocolsOnlyIn(cells, others []Check) []string {
	names := map[string]bool{}
	for _, cell := range cells {
		names[cell.id().Protocol] = true
	}
	for _, cell := range others {
		delete(names, cell.id().Protocol)
	}
	return slices.Sorted(maps.Keys(names))
}

// matchPaths maps paths that are gone to those that were added. Two paths match if each is the
// other's closest among those that are still unmatched. It overwrites both slices.
func matchPaths(gone, added []string) map[string]string {
	hasMatch := func(oldPath string) bool {
		newPath := closestPath(oldPath, added)
		return newPath != "" && closestPath(newPath, gone) == oldPath
	}

	moved := map[string]string{}
	for {
		i := slices.IndexFunc(gone, hasMatch)
		if i < 0 {
			return moved
		}
		newPath := closestPath(gone[i], added)
		moved[gone[i]] = newPath
		gone = slices.Delete(gone, i, i+1)
		added = slices.DeleteFunc(added, func(other string) bool { return other == newPath })
	}
}

// closestPath returns the path that shares the most trailing elements with name, or "" if none shares any.
func closestPath(name string, paths []string) (closest string) {
	most := 0
	for _, other := range paths {
		shared := sharedTrailingElements(name, other)
		if shared > most {
			most = shared
			closest = other
		}
	}
	return closest
}

// sharedTrailingElements returns 2 for a/locks/m.murphi and b/locks/m.murphi.
func sharedTrailingElements(a, b string) (count int) {
	for a != path.Dir(a) && path.Base(a) == path.Base(b) {
		a, b = path.Dir(a), path.Dir(b)
		count++
	}
	return count
}
