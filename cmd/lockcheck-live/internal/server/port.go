package server

import (
	"errors"
	"io"
	"net"
	"time"
)

const loopback = "127.0.0.1"

// ReserveAddr returns a loopback address for a server that is about to start.
//
// A port that is merely free may go to another socket before the server binds it. So this leaves
// the port in the state TIME_WAIT, in which the kernel does not hand it out for about a minute. A
// server can still bind it, because servers set SO_REUSEADDR.
func ReserveAddr() (addr string, err error) {
	listener, err := net.Listen("tcp", loopback+":0")
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, listener.Close()) }()
	addr = listener.Addr().String()

	client, err := net.Dial("tcp", addr)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, client.Close()) }()

	accepted, err := listener.Accept()
	if err != nil {
		return "", err
	}

	// TIME_WAIT falls on the side that closes first.
	if err := accepted.Close(); err != nil {
		return "", err
	}
	// The deadline matters only if another program's connection was the one accepted.
	if err := client.SetReadDeadline(time.Now().Add(time.Minute)); err != nil {
		return "", err
	}
	_, err = io.Copy(io.Discard, client)
	return addr, err
}

func reservePorts(n int) (ports []string, err error) {
	for range n {
		addr, err := ReserveAddr()
		if err != nil {
			return nil, err
		}
		_, port, err := net.SplitHostPort(addr)
		if err != nil {
			return nil, err
		}
		ports = append(ports, port)
	}
	return ports, nil
}
