//go:build exhaustive

package diagnose_test

func init() { hasExhaustiveTag, randomDeployments = true, 20*len(randomProducts) }
