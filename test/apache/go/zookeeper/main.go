// A worker on go-zookeeper, which knows TLS by a dialer and no SASL. Its orders: zookeeper-clients/workers.ts.
// Arguments: the servers, and a file with key and certificate.
package main

import (
	"bufio"
	"crypto/tls"
	"fmt"
	"net"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	identity, err := tls.LoadX509KeyPair(os.Args[2], os.Args[2])
	must(err)
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		config := &tls.Config{Certificates: []tls.Certificate{identity}, InsecureSkipVerify: true}
		return tls.DialWithDialer(&net.Dialer{Timeout: timeout}, network, address, config)
	}
	client, _, err := zk.Connect(strings.Split(os.Args[1], ","), 60*time.Second, zk.WithDialer(dial))
	must(err)
	everybody := zk.WorldACL(zk.PermAll)
	var signal <-chan zk.Event
	for orders := bufio.NewScanner(os.Stdin); orders.Scan(); fmt.Println("done") {
		order, what, _ := strings.Cut(orders.Text(), " ")
		switch order {
		case "own":
			_, err = client.Create(what, nil, zk.FlagEphemeral, zk.AuthACL(zk.PermAll))
			must(err)
		case "write":
			for {
				if _, err = client.Create(what, nil, 0, everybody); err == nil || err == zk.ErrNodeExists {
					break
				}
				fmt.Fprintln(os.Stderr, err)
			}
		case "watch":
			_, _, signal, err = client.GetW("/signal")
			must(err)
		case "hear":
			if event := <-signal; event.Type != zk.EventNodeDataChanged {
				panic(event)
			}
		case "count":
			lock := zk.NewLock(client, "/lock", everybody)
			must(lock.Lock())
			data, _, err := client.Get("/count")
			must(err)
			count, _ := strconv.Atoi(string(data))
			_, err = client.Set("/count", []byte(strconv.Itoa(count+1)), -1)
			must(err)
			must(lock.Unlock())
		case "add":
			_, err = client.IncrementalReconfig([]string{what}, nil, -1)
			must(err)
		case "remove":
			if _, err = client.IncrementalReconfig(nil, []string{what}, -1); err != zk.ErrConnectionClosed {
				must(err)
			}
		}
	}
}
