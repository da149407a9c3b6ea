using System.Text;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>Host lists in the forms in which people have them.</summary>
public sealed class HostListFormsTests
{
    private const string Two = "web1 10.0.0.1, web2 10.0.0.2";

    private static readonly Dictionary<string, (string Text, string Hosts)> Forms = new()
    {
        ["the order of /etc/hosts"] = ("10.203.0.18 h8", "h8 10.203.0.18"),
        ["/etc/hosts with other names"] = (
            "10.0.0.1 web1.example.org web1\n10.0.0.2 web2 web2.example.org",
            "web1.example.org 10.0.0.1, web2 10.0.0.2"
        ),
        ["a whole /etc/hosts"] = (
            "127.0.0.1 localhost\n127.0.1.1 laptop\n::1 localhost ip6-localhost\nff02::1 ip6-allnodes\n10.0.0.1 web1 www db\n10.0.0.2 web2",
            Two
        ),
        ["either order"] = ("web1 10.0.0.1 admin\n10.0.0.2 web2 admin", "web1 10.0.0.1 admin, web2 10.0.0.2 admin"),
        ["a DNS name first"] = ("web1.example.org web1", "web1 web1.example.org"),
        ["addresses only"] = ("10.0.0.1\nadmin@10.0.0.2:2222", "host-10-0-0-1 10.0.0.1, host-10-0-0-2 10.0.0.2:2222 admin"),
        ["DNS names only"] = ("web1.example.org\nroot@web2", "web1.example.org web1.example.org, web2 web2 root"),
        ["tabs and CRLF"] = ("web1\t10.0.0.1\r\nweb2\t10.0.0.2\r\n", Two),
        ["commas and semicolons"] = ("web1,10.0.0.1\nweb2; 10.0.0.2;", Two),
        ["colons"] = ("web1: 10.0.0.1\nweb2:10.0.0.2:2222", "web1 10.0.0.1, web2 10.0.0.2:2222"),
        ["a port in a column"] = (
            "web1 10.0.0.1 2222 admin\nweb2 10.0.0.2 admin 2222",
            "web1 10.0.0.1:2222 admin, web2 10.0.0.2:2222 admin"
        ),
        ["address, port and user"] = (
            "10.0.0.1 2222 admin\n10.0.0.2 root",
            "host-10-0-0-1 10.0.0.1:2222 admin, host-10-0-0-2 10.0.0.2 root"
        ),
        ["a user before the address"] = ("web1 admin@10.0.0.1", "web1 10.0.0.1 admin"),
        ["a byte order mark"] = ("\ufeffweb1 10.0.0.1\n\ufeffweb2 10.0.0.2", Two),
        ["non-breaking and zero-width spaces"] = ("web1\u00a010.0.0.1\n\u200bweb2\u202f10.0.0.2\u200b", Two),
        ["UTF-16 read as another encoding"] = (string.Concat("\ufffdweb1 10.0.0.1\r\nweb2 10.0.0.2\r\n".Select(c => $"{c}\0")), Two),
        ["Chinese input"] = (
            "web1\uff0c10.0.0.1\uff1a\uff12\uff12\n\uff57\uff45\uff42\uff12\u3000\uff11\uff10\u30020\u30020\uff0e\uff12",
            Two
        ),
        ["a title"] = ("Production servers\n\nweb1 10.0.0.1\nweb2 10.0.0.2", Two),
        ["a title and a header row"] = (
            "Cluster 7, 3 March\n\nUser;IP address;Name\nroot;10.0.0.1;web1\n;10.0.0.2;web2\n;;\n",
            "web1 10.0.0.1 root, web2 10.0.0.2"
        ),
        ["a Chinese header row"] = (
            "\u5e8f\u53f7\t\u4e3b\u673a\u540d\tIP\u5730\u5740\t\u7aef\u53e3\n1\tweb1\t10.0.0.1\t\n2\tweb2\t10.0.0.2\t2222",
            "web1 10.0.0.1, web2 10.0.0.2:2222"
        ),
        ["a header row for addresses"] = ("IP\n10.0.0.1", "host-10-0-0-1 10.0.0.1"),
        ["Host and User"] = ("Host,User\n10.0.0.1,root\nweb2,admin", "host-10-0-0-1 10.0.0.1 root, web2 web2 admin"),
        ["public and private addresses"] = ("Name,Public IP,Private IP\nweb1,192.0.2.1,10.0.0.1", "web1 10.0.0.1"),
        ["cells in quotation marks"] = (
            "\"Name\",\"Comment\",\"IP\"\n\"web1\",\"left, 2nd \"\"rack\"\"\",\"10.0.0.1\"\n\"web2\",\"Dell\nR740\",\"10.0.0.2\"",
            Two
        ),
        ["a comment column"] = (
            "Name,IP,Comment,User\nweb1,10.0.0.1,rack #4,root\nweb2,10.0.0.2 # new",
            "web1 10.0.0.1 root, web2 10.0.0.2"
        ),
        ["kubectl get nodes -o wide"] = (
            "NAME   STATUS   ROLES           VERSION   INTERNAL-IP   EXTERNAL-IP   OS-IMAGE\n"
                + "web1   Ready    control-plane   v1.33.1   10.0.0.1      <none>        Debian GNU/Linux 13\n"
                + "web2   Ready    <none>          v1.33.1   10.0.0.2      <none>        Debian GNU/Linux 13",
            Two
        ),
        ["a drawn table"] = (
            "+------+----------+\n| name | ip       |\n+------+----------+\n| web1 | 10.0.0.1 |\n| web2 | 10.0.0.2 |",
            Two
        ),
        ["lines below a table"] = ("IP,Name\n10.0.0.1,web1\nweb2 10.0.0.2 # left, 2nd", Two),
        ["a range without names"] = ("10.0.0.11-12", "host-10-0-0-11 10.0.0.11, host-10-0-0-12 10.0.0.12"),
        ["a range with blanks and a dash"] = ("web1 10.0.0.1 \u2013 10.0.0.2", Two),
        ["names and addresses with ranges"] = ("web[1-2] 10.0.0.1-2", Two),
        ["numbers in brackets"] = ("10.0.0.[1,2] web[1,2]", Two),
        ["DNS names with numbers"] = ("n[09:10].example.org", "n09.example.org n09.example.org, n10.example.org n10.example.org"),
    };

    private static readonly Dictionary<string, (string Line, string Problem)> Refused = new()
    {
        ["a range of names for one address"] = ("web[1-3] 10.0.0.1", "the number of names (3) differs from the number of addresses (1)."),
        ["ranges of different lengths"] = ("web[1-3] 10.0.0.1-2", "the number of names (3) differs from the number of addresses (2)."),
        ["numbers backwards"] = ("web[3-1].example.org", "the range \"web[3-1].example.org\" ends before it starts."),
        ["too many numbers"] = ("web[1-9999].example.org", "\"web[1-9999].example.org\" stands for 9999 hosts; the limit is 2000."),
        ["two addresses"] = (
            "web1 10.0.0.1 192.0.2.1",
            "it has two addresses, \"10.0.0.1\" and \"192.0.2.1\". Enter each host in its own line."
        ),
        ["two ports"] = ("web1 10.0.0.1:22 2222", "it has more than a name, an address, a port and a user. "),
        ["more columns without a header row"] = ("web1,10.0.0.1,Debian,13,old", "it has more than a name, an address, a port and a user. "),
        ["an open quotation mark"] = ("web1 10.0.0.1 \"root", "a quotation mark is not closed."),
        ["a wrong address first"] = ("10.0.0.256 web1", "the address \"10.0.0.256\" is neither an IP address nor a DNS name."),
        ["a single word"] = ("gateway", "enter a name, an address and, if it differs, a user: "),
    };

    public static TheoryData<string> FormNames => [.. Forms.Keys];

    public static TheoryData<string> RefusedNames => [.. Refused.Keys];

    [Theory]
    [MemberData(nameof(FormNames))]
    public void Parse_FormThatPeopleUse_IsRead(string form) => Assert.Equal(Forms[form].Hosts, Shown(HostList.Parse(Forms[form].Text)));

    [Theory]
    [MemberData(nameof(RefusedNames))]
    public void Parse_LineWithSeveralMeanings_IsRefusedWithItsReason(string form)
    {
        var e = Assert.Throws<InvalidInputException>(() => HostList.Parse("ok 10.9.9.9\n" + Refused[form].Line));

        Assert.StartsWith("Line 2: " + Refused[form].Problem, Assert.Single(e.Errors).Message.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Parse_QuotationMarksAreMissing_LosesNoHost()
    {
        const string Text = "Name,IP,Comment,User\nweb1,10.0.0.1,\"old,root\nweb2,10.0.0.2,\"new,root\nweb3,10.0.0.3,,root";

        var e = Assert.Throws<InvalidInputException>(() => HostList.Parse(Text));

        Assert.Equal(
            ["Line 2: a quotation mark is not closed.", "Line 3: a quotation mark is not closed."],
            e.Errors.Select(x => x.Message)
        );
    }

    [Fact]
    public void Parse_RandomMixOfForms_ReadsTheHostsBack()
    {
        Encoding[] encodings =
        [
            new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            new UTF8Encoding(encoderShouldEmitUTF8Identifier: true),
            Encoding.Unicode,
            Encoding.BigEndianUnicode,
            CodePagesEncodingProvider.Instance.GetEncoding("gb18030")!,
        ];
        for (var seed = 0; seed < 1000; seed++)
        {
            var (text, hosts) = new HostListWriter(seed).Write();
            var encoding = encodings[seed % encodings.Length];

            var read = ReadOrProblem(PastedText.Decode([.. encoding.GetPreamble(), .. encoding.GetBytes(text)]));

            Assert.True(Shown(hosts) == read, $"Seed {seed}, {encoding.WebName}:\n{text}\n\nExpected: {Shown(hosts)}\nRead: {read}");
        }
    }

    [Theory]
    [InlineData("web1;10.0.0.1;B\u00fcro")]
    [InlineData("web1;10.0.0.1;caf\u00e9;")]
    public void Decode_WesternSpreadsheet_KeepsSeparatorsAndAddresses(string text) =>
        Assert.StartsWith("web1;10.0.0.1;", PastedText.Decode(Encoding.Latin1.GetBytes(text)), StringComparison.Ordinal);

    [Fact]
    public void Separate_SomeLinesAreInvalid_ReturnsThemWithTheirReasonsAndTheHeaderRow()
    {
        const string Text = "Servers\nIP,Name\n10.0.0.1,web1\n10.0.0.300,web2\n,web3\n10.0.0.4,web4\n";

        var (hosts, rest) = HostList.Separate(Text, []);

        Assert.Equal("web1 10.0.0.1, web4 10.0.0.4", Shown(hosts));
        Assert.Equal(
            "IP,Name\n"
                + "# Line 4: the address \"10.0.0.300\" is neither an IP address nor a DNS name.\n10.0.0.300,web2\n"
                + "# Line 5: enter a name, an address and, if it differs, a user: \"web1 10.0.0.11:22 admin\".\n,web3\n",
            rest
        );
        Assert.Equal(
            "web2 10.0.0.2, web3 10.0.0.3",
            Shown(
                HostList.Parse(rest.Replace("300,", "2,", StringComparison.Ordinal).Replace("\n,", "\n10.0.0.3,", StringComparison.Ordinal))
            )
        );
    }

    [Fact]
    public void Separate_MoreHostsThanTheLimit_KeepsTheOthersForTheNextTime()
    {
        var lines = Enumerable.Range(0, HostList.MaxHosts + 3).Select(i => $"h{i} 10.1.{i / 250}.{i % 250 + 1}").ToList();

        var (hosts, rest) = HostList.Separate(string.Join('\n', lines), []);

        Assert.Equal(HostList.MaxHosts, hosts.Count);
        Assert.Equal(lines.TakeLast(3), HostList.Parse(rest).Select(h => $"{h.Name} {h.Address}"));
    }

    [Fact]
    public void Separate_HostsOfTheInventory_AreNotNew()
    {
        var (hosts, rest) = HostList.Separate("h1 10.9.0.1\nnew 10.9.0.2\nother 10.0.0.12", [Samples.Host(1), Samples.Host(2)]);

        Assert.Equal("new 10.9.0.2", Shown(hosts));
        Assert.Equal(
            "# Line 1: the inventory already has h1 with the address 10.0.0.11.\nh1 10.9.0.1\n"
                + "# Line 3: the inventory already has h2 with the address 10.0.0.12.\nother 10.0.0.12\n",
            rest
        );
    }

    private static string ReadOrProblem(string text)
    {
        try
        {
            return Shown(HostList.Parse(text));
        }
        catch (InvalidInputException e)
        {
            return e.Message;
        }
    }

    private static string Shown(IEnumerable<NewHost> hosts) =>
        string.Join(
            ", ",
            hosts.Select(h => $"{h.Name} {h.Address}{(h.Port == 22 ? "" : $":{h.Port}")}{(h.User is null ? "" : $" {h.User}")}")
        );
}
