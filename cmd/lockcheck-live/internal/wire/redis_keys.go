package wire

import (
	"strconv"
	"strings"
)

// redisKeys returns the keys or channels that a command names. For most, that is the first argument.
func redisKeys(command string, args []string) []string {
	switch strings.TrimSuffix(command, "_RO") {
	case "EVAL", "EVALSHA", "FCALL", "BLMPOP", "BZMPOP":
		return countedKeys(args[min(1, len(args)):])
	case "LMPOP", "ZMPOP":
		return countedKeys(args)
	case "DEL", "UNLINK", "EXISTS", "TOUCH", "MGET", "WATCH", "SUBSCRIBE", "UNSUBSCRIBE":
		return args
	case "BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX": // a timeout follows
		return args[:max(0, len(args)-1)]
	case "RENAME", "RENAMENX", "COPY", "SMOVE", "LMOVE", "BLMOVE", "RPOPLPUSH", "BRPOPLPUSH":
		return args[:min(2, len(args))]
	case "MSET", "MSETNX":
		var keys []string
		for i := 0; i < len(args); i += 2 {
			keys = append(keys, args[i])
		}
		return keys
	case "PING", "AUTH", "HELLO":
		return nil
	}
	return args[:min(1, len(args))]
}

// countedKeys reads a number, and that many keys.
func countedKeys(args []string) []string {
	if len(args) == 0 {
		return nil
	}
	n, _ := strconv.Atoi(args[0])
	keys := args[1:]
	return keys[:min(max(0, n), len(keys))]
}
