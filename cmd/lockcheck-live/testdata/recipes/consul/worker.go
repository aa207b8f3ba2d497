package main

import (
	"context"
	"fmt"
	"os"
	"strconv"

	"github.com/hashicorp/consul/api"
)

func main() {
	consul, err := api.NewClient(&api.Config{Address: os.Getenv("STORAGE_ADDR")})
	if err != nil {
		panic(err)
	}
	serve(func(id int64, job func(int64) int64) error {
		return Update(context.Background(), consul, fmt.Sprint(id), func(value []byte) []byte {
			balance, err := strconv.ParseInt(string(value), 10, 64)
			if err != nil {
				panic(err)
			}
			return fmt.Append(nil, job(balance))
		})
	})
}
