using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Web.Components.Controls;
using Microsoft.AspNetCore.Components.Forms;

namespace ClusterPanel.Web.Components.Pages.Hosts;

/// <summary>A host list, a <c>known_hosts</c> file or a configuration that the user has chosen on their computer.</summary>
internal static class HostListFile
{
    // In UTF-16, each character has two bytes.
    private const int MaxSize = 2 * FieldBase.MaxLength;

    /// <summary>Reads the file's text.</summary>
    /// <param name="advice">What to do if the file is too large.</param>
    /// <param name="maximumSize">In bytes. The default suits a text that goes into a field.</param>
    /// <exception cref="InvalidInputException">Field "file": it is too large, not a text, or no longer there.</exception>
    public static async Task<string> ReadAsync(IBrowserFile file, string? advice = null, int maximumSize = MaxSize)
    {
        // The first bytes of .xlsx and .ods, and of .xls.
        var bytes = await ChosenFile.ReadAsync(file, advice ?? T("Choose one that has only the hosts."), maximumSize);
        return bytes is [0x50, 0x4b, 0x03, 0x04, ..] or [0xd0, 0xcf, 0x11, 0xe0, ..]
            ? throw new InvalidInputException(
                "file",
                T("This is a workbook. Save it as CSV, or copy its cells and paste them into the list.")
            )
            : PastedText.Decode(bytes);
    }
}
