using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Tests;

public sealed class ChecksumFileTests
{
    private static readonly string A = new('a', 64);
    private static readonly string B = new('B', 64);

    [Fact]
    public void Find_OneChecksum_IsUsedForAnyFileName()
    {
        Assert.Equal(A, ChecksumFile.Find(A, "x.tar.gz"));
        Assert.Equal(A, ChecksumFile.Find($"{A}  other.tar.gz\r\n", "x.tar.gz"));
    }

    [Fact]
    public void Find_SeveralChecksums_UsesTheOneOfTheName() =>
        Assert.Equal(new string('b', 64), ChecksumFile.Find($"{A}  a.tar.gz\n{B} *x.tar.gz\n", "x.tar.gz"));

    [Theory]
    [InlineData("")]
    [InlineData("<!DOCTYPE html><p>Not here")]
    [InlineData("aaaa  x.tar.gz")]
    public void Find_NoChecksum_IsNull(string text) => Assert.Null(ChecksumFile.Find(text, "x.tar.gz"));
}
