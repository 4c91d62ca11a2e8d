// A client of github.com/colinmarc/hdfs/v2 that logs in as its argument specifies: keytab, cache or simple.
// For each path on its input, it writes a file that repeats the path, and prints `ok` or the error.
package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"

	"github.com/colinmarc/hdfs/v2"
	"github.com/colinmarc/hdfs/v2/hadoopconf"
	krb "github.com/jcmturner/gokrb5/v8/client"
	"github.com/jcmturner/gokrb5/v8/config"
	"github.com/jcmturner/gokrb5/v8/credentials"
	"github.com/jcmturner/gokrb5/v8/keytab"
)

func must[T any](value T, err error) T {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	return value
}

func write(client *hdfs.Client, path string) error {
	writer, err := client.Create(path)
	if err != nil {
		return err
	}
	if _, err = writer.Write([]byte(strings.Repeat(path, 10000))); err != nil {
		return err
	}
	// Close returns this error until the NameNode has received the DataNodes' reports.
	for err = writer.Close(); hdfs.IsErrReplicating(err); {
		err = writer.Close()
	}
	return err
}

func main() {
	options := hdfs.ClientOptionsFromConf(must(hadoopconf.LoadFromEnvironment()))
	realm := must(config.Load(os.Getenv("KRB5_CONFIG")))
	switch os.Args[1] {
	case "keytab":
		user, realmName, _ := strings.Cut(os.Getenv("HALAB_PRINCIPAL"), "@")
		options.KerberosClient = krb.NewWithKeytab(user, realmName, must(keytab.Load(os.Getenv("HALAB_KEYTAB"))), realm)
	case "cache":
		cache := must(credentials.LoadCCache(strings.TrimPrefix(os.Getenv("KRB5CCNAME"), "FILE:")))
		options.KerberosClient = must(krb.NewFromCCache(cache, realm))
	default:
		options = hdfs.ClientOptions{Addresses: options.Addresses, User: "hdfs"}
	}
	client := must(hdfs.NewClient(options))
	for paths := bufio.NewScanner(os.Stdin); paths.Scan(); {
		if err := write(client, paths.Text()); err != nil {
			fmt.Printf("%q\n", err.Error())
		} else {
			fmt.Println("ok")
		}
	}
}
