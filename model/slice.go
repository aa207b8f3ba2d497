package model

// Slicer is a System that can leave out variables.
type Slicer interface {
	// Slice returns the system without the variables that influence only decided
	// properties, which are indexes in Properties. It returns nil if it finds none.
	Slice(decided []int) Slice
}

// Slice is a System without some variables of another. It has the same rules and
// properties, and the same runs with the same failures, except that:
//   - a decided invariant may always hold, and a decided cover may never be reached;
//   - a step that changed only the missing variables changes nothing;
//   - of an ordinal that is only compared with 0, it may keep only whether it is 0;
//   - ordinals are chosen and minted without regard to those and to the missing variables.
type Slice interface {
	System
	// Projection returns a function that maps a state of the system that was sliced
	// to a state of the slice. Its result is valid until its next call.
	Projection(from System) func(state []uint64) []uint64
}
