using System.Text.Json.Nodes;
using YamlDotNet.RepresentationModel;

namespace ClusterPanel.Core.Tests;

public sealed class YamlInputTests
{
    private const string Sample =
        "\ufeff---\r\na: &a {x: 1.30, y: 1}\r\nb: &b\r\n  <<: *a\r\n  y: '2' # own\r\nc:\r\n  <<: [*b, *a]\r\n---\r\n- |\r\n  a\r\n  \tb\r\n---\r\n";

    [Fact]
    public void Read_AsSavedOnWindows_MergesAndKeepsLines()
    {
        var roots = YamlInput.Read(Sample);

        Assert.Equal(2, roots.Count);
        Assert.Equal(["y=2@5", "x=1.30@2"], ((YamlMappingNode)roots[0]["c"]).Select(f => $"{f.Key}={f.Value}@{f.Value.Start.Line}"));
        Assert.Equal("a\n\tb\n", (string?)roots[1][0]);
        Assert.Empty(YamlInput.Read("# nothing"));
    }

    [Theory]
    [InlineData("a:\n\tb: 1", 2, "Tab")]
    [InlineData("a:\n  b: 1\n\tc: 2", 3, "Tab")]
    [InlineData("a:\n\t- b", 2, "Tab")]
    [InlineData("a:\n  \tb: 1", 2, "Tab")]
    [InlineData("a: 1\nb: 2\n'a': 3", 3, "KeyRepeated")]
    [InlineData("a: 1\nb: c: d", 2, "Invalid")]
    [InlineData("a: 1\nb: *c", 2, "AnchorMissing")]
    [InlineData("a: &a 1\nb: &a [*a]", 2, "AnchorMissing")]
    [InlineData("a: {{ b }}", 1, "KeyNotText")]
    [InlineData("a:\n  <<: 1", 2, "MergeNotMap")]
    public void Read_Invalid_NamesLineAndReason(string text, int line, string reason) =>
        Assert.Equal((line, $"Yaml.{reason}"), (Refusal(text).Line, Refusal(text).Reason.Key));

    [Theory]
    [InlineData("a:\n\u00a0\u00a0b:\u00a0[c,\u202fd]\u00a0")]
    [InlineData("a:\n\u3000b\u200b: [\u200ec,\u00ad d\u2060]\u200d")]
    [InlineData("a:\n  “b”: [‘c’, „d“] # it’s")]
    [InlineData("a：\n  b：\n  – c\n  • d")]
    [InlineData("```yaml\na:\n  b: [c, d]\n```\n")]
    [InlineData("Save this file:\n\n~~~ yaml title=\"a.yaml\"\na:\n  b: [c, d]\n~~~\n\nThen apply it.")]
    [InlineData("  ```\n  a:\n    b: [c, d]")]
    public void Read_CopiedFromADocument_IsTheCleanText(string text) =>
        Assert.Equal(YamlInput.Read("a: {b: [c, d]}").Single().ToString(), YamlInput.Read(text).Single().ToString());

    [Theory]
    [InlineData("a: 'x\u00a0“y”'", "x\u00a0“y”")]
    [InlineData("a: he said “x”", "he said “x”")]
    [InlineData("a: “it's # 1”", "it's # 1")]
    [InlineData("a: 👩\u200d💻", "👩\u200d💻")]
    [InlineData("a: |\n\u00a0 ```\n\n  b: “x\u00a0y”\n  ```\nc:\u00a0d", "```\n\nb: “x\u00a0y”\n```\n")]
    public void Read_SuchCharactersInAValue_KeepsThem(string text, string value) =>
        Assert.Equal(value, (string?)YamlInput.Read(text)[0]["a"]);

    [Fact]
    public void Read_FieldsAfterTheFence_LosesNoneAndKeepsLines()
    {
        var root = YamlInput.Read("```\na: 1\n```\nb:\n  - 2").Single();

        Assert.Equal((2, "2"), (root["a"].Start.Line, (string?)root["b"][0]));
    }

    [Fact]
    public void Read_WhatThePanelHasWritten_IsTheSameText()
    {
        var random = new Random(1);
        string[] parts = ["a", " ", "\n", ": ", "- ", ", ", "“", "”", "‘", "’", "：", "–", "```", "\u00a0", "\u200b", "|", "#", "'", "\""];
        for (var i = 0; i < 5000; i++)
        {
            var text = string.Concat(random.GetItems(parts, random.Next(1, 8)));
            var read = YamlInput.Read(YamlOutput.Write(new JsonObject { ["a"] = text, ["b"] = new JsonArray(text) }))[0];

            Assert.Equal((text, text), ((string?)read["a"], (string?)read["b"][0]));
        }
    }

    [Fact]
    public void Read_PastALimit_IsRefused()
    {
        static string Chain(int width) =>
            "- &a0 x\n"
            + string.Concat(
                Enumerable.Range(0, 40).Select(i => $"- &a{i + 1} [{string.Join(", ", Enumerable.Repeat($"*a{i}", width))}]\n")
            );

        Assert.Equal("Yaml.TooLong", Refusal(new string('a', YamlInput.MaxLength + 1)).Reason.Key);
        Assert.Equal("Yaml.TooDeep", Refusal(new string('[', YamlInput.MaxLength)).Reason.Key);
        Assert.NotNull(Refusal(new string('{', YamlInput.MaxLength)));
        Assert.Equal("Yaml.TooDeep", Refusal(Chain(1)).Reason.Key);
        Assert.Equal("Yaml.AliasesTooLarge", Refusal(Chain(9)).Reason.Key);
    }

    [Fact]
    public void Read_RandomTypingErrors_ThrowsNothingElse()
    {
        var random = new Random(1);
        for (var i = 0; i < 5000; i++)
        {
            var text = Sample;
            foreach (var typed in random.GetItems<char>("\t\n\0 -:,?[]{}&*!|>%@'\"\\#", 3))
            {
                text = text.Insert(random.Next(text.Length), $"{typed}");
            }

            var thrown = Record.Exception(() => YamlInput.Read(text));
            Assert.True(thrown is null or YamlInputException, $"{text}\n{thrown}");
        }
    }

    private static YamlInputException Refusal(string text) => Assert.Throws<YamlInputException>(() => YamlInput.Read(text));
}
