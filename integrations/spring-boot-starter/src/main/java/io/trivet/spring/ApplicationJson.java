package io.trivet.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.trivet.blocking.JsonCodec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Converts typed values with the application's own mapper, so that its annotations and modules apply. */
final class ApplicationJson {
    private ApplicationJson() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(JsonMapper.class)
    static final class Jackson3 {
        @Bean
        @ConditionalOnMissingBean
        JsonCodec trivetJsonCodec(ObjectProvider<JsonMapper> mappers) {
            JsonMapper mapper = mappers.getIfUnique(JsonMapper::new);
            return new JsonCodec() {
                @Override
                public byte[] write(Object value) throws IOException {
                    return checked(() -> mapper.writeValueAsBytes(value));
                }

                @Override
                public <T> T read(byte[] json, Class<T> type) throws IOException {
                    return checked(() -> mapper.readValue(json, type));
                }

                @Override
                public Object readGeneric(byte[] json, Type type) throws IOException {
                    return checked(() -> mapper.readValue(json, mapper.constructType(type)));
                }
            };
        }

        private static <T> T checked(Supplier<T> conversion) throws IOException {
            try {
                return conversion.get();
            } catch (JacksonException failure) {
                throw new IOException(failure);
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(ObjectMapper.class)
    static final class Jackson2 {
        @Bean
        @ConditionalOnMissingBean
        JsonCodec trivetJackson2Codec(ObjectProvider<ObjectMapper> mappers) {
            ObjectMapper mapper = mappers.getIfUnique(() -> new ObjectMapper().findAndRegisterModules());
            return new JsonCodec() {
                @Override
                public byte[] write(Object value) throws IOException {
                    return mapper.writeValueAsBytes(value);
                }

                @Override
                public <T> T read(byte[] json, Class<T> type) throws IOException {
                    return mapper.readValue(json, type);
                }

                @Override
                public Object readGeneric(byte[] json, Type type) throws IOException {
                    return mapper.readValue(json, mapper.constructType(type));
                }
            };
        }
    }
}
