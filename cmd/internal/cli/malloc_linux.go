//go:build !(netgo && osusergo)

package cli

// glibc reserves a 64 MiB arena for each thread, which under ulimit -v leaves no address
// space for states. The Go runtime starts threads before any Go code runs, so only a C
// constructor is early enough to prevent that. A build without cgo, or a static one with
// the tags above, has neither glibc nor this file.

/*
#include <malloc.h>

__attribute__((constructor)) static void use_one_malloc_arena(void) {
#ifdef M_ARENA_MAX
	mallopt(M_ARENA_MAX, 1);
#endif
}
*/
import "C"
