// A client of github.com/colinmarc/hdfs/v2: writes half a file, says `half`, and goes on when it is sent a line.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"time"

	"github.com/colinmarc/hdfs/v2"
	"github.com/colinmarc/hdfs/v2/hadoopconf"
)

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func main() {
	conf, err := hadoopconf.LoadFromEnvironment()
	must(err)
	options := hdfs.ClientOptionsFromConf(conf)
	options.User = os.Getenv("HADOOP_USER_NAME")
	client, err := hdfs.NewClient(options)
	must(err)
	content := make([]byte, 4000003)
	for i := range content {
		content[i] = byte(i * 7 % 251)
	}
	half := len(content) / 2
	must(client.MkdirAll("/go", 0755))
	writer, err := client.CreateFile("/go/a", 3, 1<<20, 0644)
	must(err)
	_, err = writer.Write(content[:half])
	must(err)
	fmt.Println("half")
	bufio.NewReader(os.Stdin).ReadString('\n')
	// The library gives a call up when it has asked each NameNode once: who uses it asks again.
	for end := time.Now().Add(time.Minute); ; time.Sleep(200 * time.Millisecond) {
		if _, err = client.Stat("/go"); err == nil {
			break
		}
		if time.Now().After(end) {
			must(err)
		}
	}
	_, err = writer.Write(content[half:])
	must(err)
	must(writer.Close())
	got, err := client.ReadFile("/go/a")
	must(err)
	must(client.Rename("/go/a", "/go/b"))
	infos, err := client.ReadDir("/go")
	must(err)
	names := []string{}
	for _, info := range infos {
		names = append(names, info.Name())
	}
	must(json.NewEncoder(os.Stdout).Encode(map[string]any{"same": bytes.Equal(got, content), "names": names}))
}
