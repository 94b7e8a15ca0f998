package io.trivet.benchmark.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.MeasurementResult;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.system.DiskUsage;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ComparisonChartTest {
    @Test
    void groupsTheBarsByWorkloadAndScalesEachGroupToItsFastest() throws XPathExpressionException {
        String svg = chart(
                result(Workload.PUT, Subject.TRIVET, 2_000, 0),
                result(Workload.MIX, Subject.TRIVET, 30, 0),
                result(Workload.PUT, Subject.ETCD, 1_000, 0),
                result(Workload.MIX, Subject.ETCD, 120, 0));
        assertEquals(List.of("put, 64 connections", "50 % get, 50 % put, 64 connections"), find(svg, "//tspan"));
        assertEquals(List.of("480", "240", "120", "480"), find(svg, "//g/rect/@width"));
        assertEquals(
                List.of("Trivet", "2,000", "etcd, JSON", "1,000", "Trivet", "30", "etcd, JSON", "120"),
                find(svg, "//g/text"));
    }

    @Test
    void marksAMeasurementWithErrors() throws XPathExpressionException {
        String svg = chart(result(Workload.PUT, Subject.TRIVET, 0, 5));
        assertEquals(List.of("Trivet", "0, with errors"), find(svg, "//g/text"));
        assertEquals(List.of("0"), find(svg, "//g/rect/@width"));
    }

    private static MeasurementResult result(Workload workload, Subject subject, long rate, long errors) {
        LoadSample sample = new LoadSample(rate, errors, 1, LatencyHistogram.of(List.of()), List.of());
        return new MeasurementResult(
                new Measurement(workload, DataSet.DEFAULT, 64, subject),
                List.of(new RoundResult(sample, Map.of(), 0, Map.of(), DiskUsage.NONE, 0)));
    }

    private static String chart(MeasurementResult... results) {
        return new ComparisonChart(new BenchmarkResults(Map.of(), List.of(results))).svg();
    }

    /** Drops the namespace, which every step of the path would otherwise have to name. */
    private static List<String> find(String svg, String path) throws XPathExpressionException {
        InputSource source = new InputSource(new StringReader(svg.replaceFirst("xmlns=\\S+", "")));
        NodeList nodes =
                (NodeList) XPathFactory.newInstance().newXPath().evaluate(path, source, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }
}
