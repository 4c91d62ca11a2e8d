// A workload for `halab run --drill`, with colinmarc/hdfs. It repeats only Close, as the library's documentation asks.
package main

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/colinmarc/hdfs/v2"
)

func main() {
	client, err := hdfs.New("") // reads HADOOP_CONF_DIR
	check(err)
	data := bytes.Repeat([]byte("halab"), 20_000)
	for round := range 5 {
		dir := fmt.Sprintf("/work/%s-%d", os.Getenv("HALAB_RUN"), round)
		check(client.MkdirAll(dir, 0o755))
		file, err := client.Create(dir + "/a")
		check(err)
		_, err = file.Write(data)
		check(err)
		for err = file.Close(); hdfs.IsErrReplicating(err); err = file.Close() {
			time.Sleep(100 * time.Millisecond)
		}
		check(err)
		check(client.Rename(dir+"/a", dir+"/b"))
		read, err := client.ReadFile(dir + "/b")
		check(err)
		if !bytes.Equal(read, data) {
			log.Fatal("read other bytes than were written")
		}
		check(client.RemoveAll(dir))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
