package io.everbook.testkit.bench.engine;

import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;

import static org.assertj.core.api.Assertions.assertThat;

class BarChartTest {
    @Test
    void shouldDrawABarForEachValueInProportion() throws Exception {
        final String svg = BarChart.draw("Rates", Map.of("normal", Map.of("ours", 8.0, "theirs", 2.0)),
            List.of("ours", "theirs"), "%.1f");

        final Document document =
            DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(new InputSource(new StringReader(svg)));
        assertThat(document.getDocumentElement().getTextContent())
            .contains("Rates", "ours", "theirs", "normal", "8.0", "2.0");
        final NodeList rectangles = document.getElementsByTagName("rect");
        assertThat(rectangles.getLength()).as("background, two of the legend, two bars").isEqualTo(5);
        assertThat(height(rectangles, 3)).isEqualTo(4 * height(rectangles, 4));
    }

    private static int height(final NodeList rectangles, final int place) {
        return Integer.parseInt(((Element) rectangles.item(place)).getAttribute("height"));
    }
}
