// Runs jobs as TestMySQLRecipes describes.
package main

import (
	"bufio"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
)

func main() {
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(outcome(run(lines)))
	}
}

func run(lines *bufio.Scanner) error {
	var id, amount, lease int64
	var caller string
	if _, err := fmt.Sscan(lines.Text(), &id, &amount, &lease, &caller); err != nil {
		return err
	}
	db, err := sql.Open("mysql", fmt.Sprintf("root:%s@tcp(%s)/test?autocommit=%v", os.Getenv("MYSQL_PWD"), os.Getenv("STORAGE_ADDR"), caller != "manual"))
	if err != nil {
		return err
	}
	defer db.Close()
	return CompareAndSet(context.Background(), db, id, func(balance int64) (int64, error) {
		fmt.Println("read")
		lines.Scan()
		return balance + amount, nil
	})
}

func outcome(err error) string {
	for kind, name := range map[error]string{nil: "acknowledged", ErrConflict: "rejected", ErrNoAccount: "missing", ErrNoAutocommit: "refused", ErrOutcomeUnknown: "unknown"} {
		if errors.Is(err, kind) {
			return name
		}
	}
	return fmt.Sprintf("error: %q", err)
}
