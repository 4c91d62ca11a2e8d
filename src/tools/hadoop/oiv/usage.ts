/** What `hdfs oiv` says of itself, in the words that scripts and people know. */
export const USAGE = `Usage: bin/hdfs oiv [OPTIONS] -i INPUTFILE -o OUTPUTFILE
Offline Image Viewer
View a Hadoop fsimage INPUTFILE using the specified PROCESSOR,
saving the results in OUTPUTFILE.

The oiv utility will attempt to parse correctly formed image files
and will abort fail with mal-formed image files.

The tool works offline and does not require a running cluster in
order to process an image file.

The following image processors are available:
  * XML: This processor creates an XML document with all elements of
    the fsimage enumerated, suitable for further analysis by XML
    tools.
  * ReverseXML: This processor takes an XML file and creates a
    binary fsimage containing the same elements.
  * FileDistribution: This processor analyzes the file size
    distribution in the image.
    -maxSize specifies the range [0, maxSize] of file sizes to be
     analyzed (128GB by default).
    -step defines the granularity of the distribution. (2MB by default)
    -format formats the output result in a human-readable fashion
     rather than a number of bytes. (false by default)
  * Web: Run a viewer to expose read-only WebHDFS API.
    -addr specifies the address to listen. (localhost:5978 by default)
    It does not support secure mode nor HTTPS.
  * Delimited (experimental): Generate a text file with all of the elements common
    to both inodes and inodes-under-construction, separated by a
    delimiter. The default delimiter is \\t, though this may be
    changed via the -delimiter argument.
    -sp print storage policy, used by delimiter only.
  * DetectCorruption: Detect potential corruption of the image by
    selectively loading parts of it and actively searching for
    inconsistencies. Outputs a summary of the found corruptions
    in a delimited format.
    Note that the check is not exhaustive, and only catches
    missing nodes during the namespace reconstruction.

Required command line arguments:
-i,--inputFile <arg>   FSImage or XML file to process.

Optional command line arguments:
-o,--outputFile <arg>  Name of output file. If the specified
                       file exists, it will be overwritten.
                       (output to stdout by default)
                       If the input file was an XML file, we
                       will also create an <outputFile>.md5 file.
-p,--processor <arg>   Select which type of processor to apply
                       against image file. (XML|FileDistribution|
                       ReverseXML|Web|Delimited|DetectCorruption)
                       The default is Web.
-delimiter <arg>       Delimiting string to use with Delimited or 
                       DetectCorruption processor. 
-t,--temp <arg>        Use temporary dir to cache intermediate
                       result to generate DetectCorruption or
                       Delimited outputs. If not set, the processor
                       constructs the namespace in memory 
                       before outputting text.
-h,--help              Display usage information and exit
`;
