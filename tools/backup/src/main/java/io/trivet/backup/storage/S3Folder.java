package io.trivet.backup.storage;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The objects of a bucket whose keys start with a path. */
final class S3Folder implements BackupFolder {
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final Pattern CONTENT_RANGE = Pattern.compile("bytes (\\d{1,18})-\\d+/(\\d{1,18})");

    /** Fits several 100,000 files. Each page counts too, so that a list of empty pages also ends. */
    private static final int MAX_LIST_BYTES = 64 << 20;

    private static final int PAGE_BYTES = 16 << 10;
    private static final int NAME_BYTES = 64;

    private final String bucketName;
    private final String path;
    private final S3Bucket bucket;

    /** @param path is empty, or ends with a slash */
    S3Folder(String bucketName, String path, Map<String, String> environment) {
        this.bucketName = bucketName;
        this.path = path;
        bucket = new S3Bucket(bucketName, environment);
    }

    @Override
    public String pathOf(String name) {
        return "s3://" + bucketName + "/" + path + name;
    }

    @Override
    public Optional<Path> directory() {
        return Optional.empty();
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        Optional<String> next = Optional.empty();
        long size = 0;
        do {
            Request request = bucket.request("")
                    .query("list-type", "2")
                    .query("prefix", path)
                    .query("delimiter", "/");
            next.ifPresent(token -> request.query("continuation-token", token));
            XmlElement page = bucket.sendForXml(request, "ListBucketResult");
            for (XmlElement object : page.childrenWithName("Contents")) {
                String key = bucket.field(object, "Key");
                bucket.require(key.startsWith(path), "with a file of another folder");
                names.add(key.substring(path.length()));
                size += key.length() + NAME_BYTES;
            }
            size += PAGE_BYTES;
            bucket.require(size <= MAX_LIST_BYTES, "with too many files for one folder");
            next = bucket.field(page, "IsTruncated").equals("true")
                    ? Optional.of(bucket.field(page, "NextContinuationToken"))
                    : Optional.empty();
        } while (next.isPresent());
        return names;
    }

    @Override
    public PendingFile create(String name, long maxBytes) throws IOException {
        return new S3Upload(bucket, path + name, maxBytes);
    }

    @Override
    public Block read(String name, long offset, int length) throws IOException {
        Response response = bucket.send(
                bucket.request(path + name).header("Range", "bytes=" + offset + "-" + (offset + length - 1)));
        if (response.statusCode() == RANGE_NOT_SATISFIABLE) {
            return new Block(new byte[0], offset);
        }
        if (!response.isOk()) {
            throw bucket.refusal(response);
        }
        // A server may omit the header if the range covers the whole object.
        Matcher range =
                CONTENT_RANGE.matcher(response.firstHeader("Content-Range").orElse(""));
        byte[] bytes = response.content();
        long start = range.matches() ? Long.parseLong(range.group(1)) : 0;
        long fileBytes = range.matches() ? Long.parseLong(range.group(2)) : bytes.length;
        // The checksum would otherwise blame an intact backup.
        bucket.require(
                start == offset && bytes.length >= Math.min(length, fileBytes - offset),
                "with another part of the file than requested");
        return new Block(bytes, fileBytes);
    }

    @Override
    public void delete(String name) throws IOException {
        Response response = bucket.send(bucket.request(path + name).method(HttpMethod.DELETE));
        if (!response.isOk()) {
            throw bucket.refusal(response);
        }
    }
}
