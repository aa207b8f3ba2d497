package main

import (
	"context"
	"os"

	"github.com/jackc/pgx/v5"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	etcd, err := clientv3.New(clientv3.Config{Endpoints: []string{os.Getenv("LOCK_ADDR")}})
	if err != nil {
		panic(err)
	}
	ctx := context.Background()
	serve(func(id int64, job func(int64) int64) error {
		db, err := pgx.Connect(ctx, "")
		if err != nil {
			return err
		}
		defer func() { _ = db.Close(ctx) }()
		return Update(ctx, etcd, db, id, job)
	})
}
