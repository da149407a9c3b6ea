using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

public sealed class HostAnswerTests
{
    [Fact]
    public void Read_ParserThrowsAnything_NamesTheHost()
    {
        foreach (
            Exception thrown in new Exception[]
            {
                new OverflowException(),
                new ArgumentException("same key"),
                new KeyNotFoundException(),
                new FormatException("memory is wrong."),
            }
        )
        {
            var e = Assert.Throws<HostAnswerException>(() => HostAnswer.Read<string>("h3", "The facts", "x", _ => throw thrown));

            Assert.Equal(("h3", thrown), (e.HostName, e.InnerException));
            Assert.StartsWith("The facts of h3 cannot be read: ", e.Message);
        }

        Assert.Contains(
            "memory is wrong.",
            Assert
                .Throws<HostAnswerException>(() =>
                    HostAnswer.Read<string>("h3", "The facts", "x", _ => throw new FormatException("memory is wrong."))
                )
                .Message
        );
    }

    [Fact]
    public void Read_AnswerWithoutEnd_IsNotParsed() =>
        Assert.Null(
            Assert
                .Throws<HostAnswerException>(() =>
                    HostAnswer.Read<int>("h3", "The facts", new string('x', HostAnswer.Longest + 1), _ =>
                        throw new InvalidOperationException("it was parsed")
                    )
                )
                .InnerException
        );

    [Fact]
    public void Read_Canceled_IsNoFaultOfTheHost() =>
        Assert.Throws<OperationCanceledException>(() =>
            HostAnswer.Read<string>("h3", "The facts", "x", _ => throw new OperationCanceledException())
        );

    [Theory]
    [InlineData("9223372036854775808")]
    [InlineData("11")]
    [InlineData("-1")]
    [InlineData("NaN")]
    [InlineData("")]
    [InlineData("1 ")]
    public void Number_OutOfItsRange_NamesTheField(string text) =>
        Assert.Equal(
            "cpus is not a number from 0 to 10.",
            Assert.ThrowsAny<FormatException>(() => HostAnswer.Number("cpus", text, 0, 10)).Message
        );

    [Fact]
    public void Text_LongOrInvisible_NamesTheField()
    {
        Assert.Equal("os has more than 3 characters.", Assert.ThrowsAny<FormatException>(() => HostAnswer.Text("os", "four", 3)).Message);
        Assert.Equal(
            "os has control characters.",
            Assert.ThrowsAny<FormatException>(() => HostAnswer.Text("os", "a\u001b[2J", 99)).Message
        );
    }

    [Fact]
    public void List_WithoutEnd_IsNotReadToItsEnd() =>
        Assert.Equal("swap has more than 2 items.", Assert.ThrowsAny<FormatException>(() => HostAnswer.List("swap", Endless(), 2)).Message);

    // etcd 3.6 writes null where 3.5 writes [] or nothing.
    [Theory]
    [InlineData("""{"members":null}""")]
    [InlineData("""{"members":[]}""")]
    [InlineData("{}")]
    public void Json_NullOrMissing_IsEmpty(string json) => HostJson.Read(json, root =>
        {
            Assert.Empty(root["members"].Items(10));
            Assert.Equal(("", 0UL, false), (root["x"]["y"].Text(), root["x"].Number(), root["x"].Flag()));
            Assert.Equal("x is missing.", Assert.ThrowsAny<FormatException>(() => root["x"].Required()).Message);
            return 0;
        });

    [Theory]
    [InlineData("""{"a":1,"a":2}""", "valid JSON")]
    [InlineData("""{"a":NaN}""", "valid JSON")]
    [InlineData("""{"a":18446744073709551616}""", "a is not")]
    [InlineData("""{"a":-1}""", "a is not")]
    [InlineData("""{"a":1.5}""", "a is not")]
    [InlineData("""{"a":"1"}""", "a is not")]
    [InlineData("""{"a":[]}""", "a is not")]
    [InlineData("[]", "it is not an object")]
    [InlineData("", "valid JSON")]
    public void Json_UnexpectedType_IsAFormatError(string json, string expected) =>
        Assert.Contains(
            expected,
            Assert
                .ThrowsAny<FormatException>(() => HostJson.Read(json, root => (root["a"].Text(root["a"].Number() > 0 ? 0 : 9), 0)))
                .Message
        );

    [Fact]
    public void Json_HalfACharacter_IsAFormatError() =>
        Assert.ThrowsAny<FormatException>(() => HostJson.Read("""{"a":"\ud800"}""", root => root["a"].Text()));

    private static IEnumerable<string> Endless()
    {
        while (true)
        {
            yield return "/dev/sda";
        }
    }
}
