package example;

import static org.assertj.core.api.Assertions.assertThat;

import io.trivet.blocking.Trivet;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest(properties = "trivet.enabled=false")
@EnableConfigurationProperties(ShopSettings.class)
class ShopControllerTest {
    @MockitoBean
    private Trivet trivet;

    @Test
    void greetsWithoutACluster(@Autowired MockMvcTester mvc) {
        assertThat(mvc.get().uri("/greeting")).hasBodyTextEqualTo("Hello");
    }
}
