package io.trivet.backup.storage;

import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.Request;
import com.github.davidmoten.aws.lw.client.Response;
import com.github.davidmoten.aws.lw.client.xml.builder.Xml;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;

/** A multipart upload that holds one part in memory. S3 shows the object only once the upload is completed. */
final class S3Upload extends PendingFile {
    private static final int MIN_PART_BYTES = 8 << 20;

    /** S3 allows 10,000 parts. */
    private static final int MAX_PARTS = 9_000;

    private static final int NOT_FOUND = 404;

    private final S3Bucket bucket;
    private final String key;
    private final String uploadId;
    private final byte[] part;
    private final Xml sentParts =
            Xml.create("CompleteMultipartUpload").attribute("xmlns", "http://s3.amazonaws.com/doc/2006-03-01/");
    private final AtomicBoolean open = new AtomicBoolean(true);
    private int filled;
    private int partNumber;
    private long size;

    S3Upload(S3Bucket bucket, String key, long maxBytes) throws IOException {
        this.bucket = bucket;
        this.key = key;
        part = new byte[Math.toIntExact(Math.max(MIN_PART_BYTES, maxBytes / MAX_PARTS))];
        Request start = bucket.request(key).method(HttpMethod.POST).query("uploads");
        uploadId = bucket.field(bucket.sendForXml(start, "InitiateMultipartUploadResult"), "UploadId");
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        while (done < length) {
            if (filled == part.length) {
                sendPart(part);
            }
            int count = Math.min(length - done, part.length - filled);
            System.arraycopy(bytes, offset + done, part, filled, count);
            filled += count;
            done += count;
        }
    }

    /** The signature covers the SHA-256 of the part, so S3 rejects a part that was damaged on its way. */
    private void sendPart(byte[] bytes) throws IOException {
        String number = Integer.toString(++partNumber);
        Response response =
                bucket.send(request(HttpMethod.PUT).query("partNumber", number).requestBody(bytes));
        String etag =
                response.firstHeader("ETag").filter(any -> response.isOk()).orElseThrow(() -> bucket.refusal(response));
        Xml sent = sentParts.element("Part");
        sent.element("ETag").content(etag);
        sent.element("PartNumber").content(number);
        size += bytes.length;
        filled = 0;
    }

    @Override
    public long commit() throws IOException {
        sendPart(Arrays.copyOf(part, filled));
        bucket.sendForXml(
                request(HttpMethod.POST)
                        .header("Content-Type", "application/xml")
                        .requestBody(sentParts.toString()),
                "CompleteMultipartUploadResult");
        open.set(false);
        return size;
    }

    @Override
    public void close() throws IOException {
        if (open.getAndSet(false)) {
            Response response = bucket.send(request(HttpMethod.DELETE));
            if (!response.isOk() && response.statusCode() != NOT_FOUND) {
                throw new IOException("an unfinished upload cannot be aborted: "
                        + bucket.refusal(response).getMessage());
            }
        }
    }

    private Request request(HttpMethod method) {
        return bucket.request(key).method(method).query("uploadId", uploadId);
    }
}
