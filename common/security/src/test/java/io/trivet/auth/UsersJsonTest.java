package io.trivet.auth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UsersJsonTest {
    private static final String SHA_256_OF_ABC = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private static UserDirectory parse(String json) {
        return UsersJson.parse(Path.of("users.json"), json.replace('\'', '"'));
    }

    private static UserDirectory parseUser(String fields) {
        String token = "{'sha256':'" + SHA_256_OF_ABC + "','expires':'2030-01-01T00:00:00Z'}";
        return parse("{'users':[{'name':'a'," + fields.replace("TOKEN", token) + "}]}");
    }

    @Test
    void findsATokenByItsSha256() {
        assertTrue(parseUser("'role':'client','tokens':[TOKEN]")
                .byTokenHash(StoredToken.hash("abc"))
                .isPresent());
    }

    @Test
    void anOperatorWithAnEmptyListHasNoKeysEvenAfterARewrite() {
        UserDirectory users = parse(UsersJson.format(parseUser("'role':'operator','read':[]")));
        assertEquals(
                Optional.of(new User("a", UserRole.OPERATOR, KeyPrefixes.NONE, KeyPrefixes.NONE)),
                users.entries().stream().map(UserEntry::user).findFirst());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'role':'operator','raed':['a']                 | users[0]: the field 'raed' is unknown
            'role':'operator','read':null                  | 'read' must be an array
            'role':'client','read':[null]                  | a prefix must be a string
            'role':'client','role':'operator'              | repeated field at line 1
            'read':[]                                      | 'role' is required
            'role':'viewer','write':['a']                  | the role viewer cannot write
            'role':'client','tokens':[TOKEN,TOKEN]         | the token ba7816bf must appear only once
            'role':'client'},{'name':'a','role':'viewer'   | the user 'a' must appear only once
            'role':'client','tokens':[{'sha256':'s3cret'}] | 64 hexadecimal digits
            'role':'client','tokens':['s3cret']            | tokens[0]: expected an object
            'role':'client','tokens':[s3cret]              | syntax error
            """)
    void explainsMistakesWithoutQuotingSecrets(String fields, String expected) {
        String message = assertThrows(IllegalArgumentException.class, () -> parseUser(fields))
                .getMessage();
        assertTrue(message.contains(expected) && !message.contains("s3cret"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{}", "{'users':[]}{}", "{'users':[", "{'users':[]} // none"})
    void rejectsOtherDocuments(String json) {
        assertThrows(IllegalArgumentException.class, () -> parse(json));
    }
}
