using System.Globalization;
using ClusterPanel.Core;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>Whole numbers in text fields.</summary>
internal static class WholeNumber
{
    /// <summary>The number in a field, or 0 with an error.</summary>
    /// <param name="field">Name of the field.</param>
    /// <param name="text">What the user has entered.</param>
    /// <param name="errors">Receives the error.</param>
    public static int Read(string field, string? text, List<FieldError> errors)
    {
        if (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            errors.Add(new(field, T("Enter a whole number, for example 5.")));
        }

        return number;
    }

    /// <summary>The number in an optional field, or null if it is empty.</summary>
    public static int? ReadOptional(string field, string? text, List<FieldError> errors) =>
        string.IsNullOrWhiteSpace(text) ? null : Read(field, text, errors);
}
