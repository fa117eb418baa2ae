package dev.akkad.bench.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ChartTest {
    private static Line line(String figure, Figure.Better better, double akkad, double etcd) {
        return new Line("`million`", figure, better, Line.Columns.SERVERS, akkad, etcd);
    }

    private static List<String> select(String svg, String path) throws XPathExpressionException {
        NodeList nodes = (NodeList) XPathFactory.newInstance()
                .newXPath()
                .evaluate(path, new InputSource(new StringReader(svg)), XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }

    @Test
    void eachFigureIsAPairOfBarsWithItsOwnScaleUnitAndDirection() throws Exception {
        String svg = Chart.svg(List.of(
                line("one member: puts a second", Figure.Better.MORE, 30_000, 10_000),
                line("one member: count all keys, ms", Figure.Better.LESS, 0.25, 500)));

        assertThat(select(svg, "//*[@class='heading']")).containsExactly("million, one member");
        assertThat(select(svg, "//*[@class='first']/@width")).containsExactly("300", "1");
        assertThat(select(svg, "//*[@class='second']/@width")).containsExactly("100", "300");
        assertThat(select(svg, "//*[local-name()='text']"))
                .containsSequence("puts a second", "more is better", "akkad", "30,000/s", "etcd", "10,000/s")
                .containsSequence("count all keys", "less is better", "akkad", "0.25 ms", "etcd", "500 ms");
    }

    @Test
    void zeroNegativeAndMissingValuesHaveNoBar() throws Exception {
        String svg = Chart.svg(
                List.of(line("a", Figure.Better.NEITHER, 0, -1), line("b", Figure.Better.NEITHER, 2, Double.NaN)));

        assertThat(select(svg, "//*[@class='first']/@width")).containsExactly("0", "300");
        assertThat(select(svg, "//*[@class='second']/@width")).containsExactly("0");
        assertThat(svg).contains("not measured").doesNotContain("NaN", "is better");
    }

    @Test
    void theFileShowsTheMediansAfterEveryRound(@TempDir Path directory) {
        Path chart = directory.resolve("chart.svg");
        PrintWriter text = new PrintWriter(new StringWriter());
        Output output = new Output(text, text, chart);

        output.flush();
        assertThat(chart).doesNotExist();
        output.add("start", "round 1", "akkad", List.of(Figure.cost("ready, s", 1)));
        assertThat(chart).content().contains(">1 s<");
        output.add("start", "round 2", "akkad", List.of(Figure.cost("ready, s", 3)));
        output.flush();
        assertThat(chart).content().containsOnlyOnce(">2 s<");
    }

    @Test
    void namesAreEscaped() throws Exception {
        String svg = Chart.svg(List.of(line("a < b & 5 %", Figure.Better.LESS, 1, 2)));

        assertThat(select(svg, "//*[@class='plain']")).contains("a < b & 5 %");
    }
}
