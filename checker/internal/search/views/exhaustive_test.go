//go:build exhaustive

package views

func init() { randomModels = 3000 }
