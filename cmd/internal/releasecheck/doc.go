// Package releasecheck has only tests. They build a release from git, let it answer generated requests
// and write their files, and require the same exit statuses of today's program.
package releasecheck
