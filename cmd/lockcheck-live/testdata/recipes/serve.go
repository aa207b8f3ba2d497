package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
)

// serve runs jobs as recipeWorker in recipe_trials_ci_test.go describes.
func serve(update func(id int64, job func(balance int64) int64) error) {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var id, amount int64
		if _, err := fmt.Sscan(lines.Text(), &id, &amount); err != nil {
			panic(err)
		}
		switch err := update(id, func(balance int64) int64 {
			fmt.Println("read")
			lines.Scan()
			return balance + amount
		}); {
		case err == nil:
			fmt.Println("acknowledged")
		case errors.Is(err, ErrLockLost):
			fmt.Println("rejected")
		default:
			fmt.Printf("unknown: %q\n", err)
		}
	}
}
